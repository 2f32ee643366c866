# SPDX-License-Identifier: MIT
"""Refuses a wrongly typed argument by its name. The annotations are the rules, so priority="9" and
priority=True are errors, as they are for a type checker or a reader."""

import inspect
from collections import abc
from collections.abc import Callable, Iterable, Mapping
from functools import cache, wraps
from numbers import Real
from types import UnionType
from typing import Any, Literal, NamedTuple, TypeVar, Union, get_args, get_origin, get_type_hints

Class = TypeVar("Class", bound=type)


class Rule(NamedTuple):
    wanted: str
    accepts: Callable[[Any], bool]


def is_number(value: Any) -> bool:
    """NaN is not equal to itself."""
    return isinstance(value, (float, int, Real)) and type(value) is not bool and value == value


def is_iterable(value: Any) -> bool:
    return isinstance(value, Iterable) and not isinstance(value, (str, bytes))


SIMPLE = {
    Any: Rule("anything", lambda value: True),
    object: Rule("anything", lambda value: True),
    type(None): Rule("None", lambda value: value is None),
    bool: Rule("True or False", lambda value: type(value) is bool),
    int: Rule("a whole number", lambda value: isinstance(value, int) and type(value) is not bool),
    float: Rule("a number", is_number),
    abc.Callable: Rule("a function", callable),
    abc.Iterable: Rule("an iterable", is_iterable),  # reading its elements might use it up
}


def rule_of(hint: Any) -> Rule:
    kind, parts = get_origin(hint) or hint, get_args(hint)
    if kind in (Union, UnionType):
        rules = [rule_of(part) for part in parts]
        tests = [rule.accepts for rule in rules]

        def accepts(value: Any) -> bool:
            for test in tests:  # any() would take twice as long, for every field of every draft
                if test(value):
                    return True
            return False

        return Rule(" or ".join(rule.wanted for rule in rules), accepts)
    if kind is Literal:
        return Rule(" or ".join(map(repr, parts)), lambda value: value in parts)
    if kind is abc.Sequence:
        element = rule_of(parts[0])
        return Rule(
            f"a list, each element {element.wanted}",
            lambda value: isinstance(value, (list, tuple)) and all(map(element.accepts, value))
        )
    if kind in SIMPLE:
        return SIMPLE[kind]
    if issubclass(kind, Mapping):
        return Rule("a dict", lambda value: isinstance(value, Mapping))
    return Rule(f"a {kind.__name__}", lambda value: isinstance(value, kind))


@cache
def rules_of(annotated: Any) -> dict[str, Rule]:
    """For the arguments of a function, or the fields of a class."""
    hints = get_type_hints(annotated)
    return {name: rule_of(hint) for name, hint in hints.items() if name != "return"}


def wrong_type(name: str, value: Any, rule: Rule) -> TypeError:
    """It shows no value, which could be a token."""
    found = "NaN" if isinstance(value, float) and value != value else type(value).__name__
    return TypeError(f"{name} must be {rule.wanted}, not this {found}")


def check_fields(annotated: Any, fields: Mapping[str, Any], prefix: str = "") -> None:
    """A field that is None counts as absent."""
    rules = rules_of(annotated)
    for name, value in fields.items():
        if value is not None and not rules[name].accepts(value):
            raise wrong_type(prefix + name, value, rules[name])


def checked(method: Callable[..., Any]) -> Callable[..., Any]:
    names = method.__code__.co_varnames[1:method.__code__.co_argcount]

    def check(arguments: tuple[Any, ...], options: dict[str, Any]) -> None:
        rules = rules_of(method)
        for name, value in (*zip(names, arguments), *options.items()):
            if (rule := rules.get(name)) and not rule.accepts(value):
                raise wrong_type(name, value, rule)

    def call(self: Any, /, *arguments: Any, **options: Any) -> Any:
        check(arguments, options)
        return method(self, *arguments, **options)

    async def call_in_loop(self: Any, /, *arguments: Any, **options: Any) -> Any:
        return await call(self, *arguments, **options)

    return wraps(method)(call_in_loop if inspect.iscoroutinefunction(method) else call)


def checks_arguments(kind: Class) -> Class:
    """Makes the constructor and the public methods of a class check their arguments."""
    for name, method in list(vars(kind).items()):
        is_public = name == "__init__" or not name.startswith("_")
        if is_public and inspect.isfunction(method) and not hasattr(method, "__wrapped__"):
            setattr(kind, name, checked(method))
    return kind
