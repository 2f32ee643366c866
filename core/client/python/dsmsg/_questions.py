# SPDX-License-Identifier: MIT
"""Questions and answers, by the convention of the HTTP API."""

import inspect
from collections.abc import Awaitable, Callable
from dataclasses import replace
from hashlib import sha256
from typing import Any
from urllib.parse import quote

from ._background import Call
from ._clock import monotonic
from ._errors import Refused, Unavailable, logger
from ._messages import Draft, Message
from ._parcel import new_id
from ._reading import Subscription
from ._session import Session, poll_among
from ._settlements import check_handler
from ._values import Seconds, seconds_in

ID_BYTES = 250
ADDRESS_BYTES = 256
DAY = 86400  #: the default ttl of a question


def ask(session: Session, question: Draft, limit: Seconds) -> Call[Message]:
    timeout = seconds_in("timeout", limit)
    id = str(question.msg_id) if question.has_id else new_id()
    if len(id.encode()) > ID_BYTES or id.startswith("re:"):
        raise ValueError(f'a question id must fit in {ID_BYTES} bytes and not begin with "re:"')
    parcel = session.send([replace(question, msg_id=id)], "", timeout)
    end = monotonic() + timeout

    async def exchange() -> Message:
        cluster = session.state.cluster
        try:
            address = address_of(id, await own_token(session, timeout))
            parcel.set_sender(address)
            (receipt,) = await parcel.result()
            reason = f"the id {id} belongs to another question, or to an expired question"
            taken = Refused(reason, 409, code="conflict")
            if receipt.content_differs:
                raise taken
            if getattr(receipt, "expired", False):
                path = f"/messages?after={receipt.seq}&recipient={quote(address, safe='')}"
                stored = await cluster.request("GET", path, None, end - monotonic())
                if all(message["msg_id"] != "re:" + id for message in stored["messages"]):
                    raise taken
            # A node reports a position beyond its end until the question is committed.
            answers = Subscription(address, receipt.seq, "", notices=())
            while not session.is_closed:
                page = answers.page(cluster, end - monotonic())
                for message in await poll_among(session.state.questions, page):
                    if message.msg_id == "re:" + id:
                        return message
            raise Unavailable("the client is closed")
        except Unavailable as error:
            again = f"to keep waiting, ask again with msg_id={id!r}"
            text = f"no answer from {question.recipient} yet; {again}"
            raise Unavailable(text, error.status, code=error.code) from error

    return Call(exchange)


async def own_token(session: Session, timeout: float) -> dict[str, Any]:
    """The name and the rights of the client's token. Empty if it has none."""
    cluster = session.state.cluster
    if not await cluster.access.token(timeout):
        return {}
    try:
        return dict(await cluster.request("GET", "/whoami", None, timeout))
    except Refused as refusal:
        if refusal.status == 401:
            raise
        logger.warning("the answer will not be private, because /whoami was refused: %s", refusal)
        return {}


def address_of(id: str, token: dict[str, Any]) -> str:
    """The address that only this token can read, if its rights cover that; else the shared one."""
    prefix = f"reply.@{token.get('name')}:"
    address = prefix + id
    if ":" in id or len(address.encode()) > ADDRESS_BYTES:  # the last colon ends the token's name
        room = max(1, min(32, ADDRESS_BYTES - len(prefix.encode())))
        address = prefix + sha256(id.encode()).hexdigest()[:room]

    def may(act: str) -> bool:
        wanted = f"{act}:{address}"
        return any(
            right in ("administer", wanted)
            or wanted.startswith(right[:-1] if right.endswith("*") else right + ":")
            for right in token.get("allow") or ()
        )

    is_usable = token.get("name") and len(address.encode()) <= ADDRESS_BYTES
    return address if is_usable and may("as") and (may("read") or may("consume")) else "reply." + id


def answering(name: str, handler: Callable[[Message], Any]) -> Callable[[Message], Any]:
    """A worker's handler that sends what `handler` returns to the asker."""
    check_handler(handler)

    def answer(question: Message) -> Callable[[Any], Draft | None]:
        id, asker, ttl = question.msg_id, question.sender, getattr(question, "ttl", None)
        if asker in ("", "unknown") or id.startswith("re:") or len(id.encode()) > ID_BYTES:
            return lambda _: None
        # A question that is handled twice may get another answer.
        return lambda value: Draft(value, asker, name, "re:" + id, ttl, keep_first=True)

    async def finish(draft_of: Callable[[Any], Draft | None], value: Awaitable[Any]) -> Any:
        return draft_of(await value)

    def handle(question: Message) -> Any:
        draft_of, value = answer(question), handler(question)
        return finish(draft_of, value) if inspect.isawaitable(value) else draft_of(value)

    async def handle_in_loop(question: Message) -> Any:
        return await handle(question)

    return handle_in_loop if inspect.iscoroutinefunction(handler) else handle
