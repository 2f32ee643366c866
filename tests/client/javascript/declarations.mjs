// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the calls of the client and their options out of index.d.ts. It knows only the forms that this file uses.
import { readFileSync } from "node:fs";

const source = readFileSync(new URL("../../../core/client/javascript/index.d.ts", import.meta.url), "utf8")
    .replace(/\/\*\*.*?\*\/|^\/\/.*?$/gms, "")
    .replaceAll("=>", "\u2192")
    .replace(/\s+/g, " ");

/** Splits at the separators that are outside all brackets. */
function split(text, separators) {
    const parts = [""];
    let depth = 0;
    for (const letter of text) {
        depth += "<({[".includes(letter) - ">)}]".includes(letter);
        if (depth < 0) break;
        if (depth === 0 && separators.includes(letter)) parts.push("");
        else parts[parts.length - 1] += letter;
    }
    return parts.map((part) => part.trim()).filter(Boolean);
}

function declarationOf(name) {
    const found = new RegExp(`(?:interface|class) ${name}\\b(?:<[^>]*>)?(?: extends (.*?))? \\{ `).exec(source);
    return found && { bases: split(found[1] ?? "", ","), members: split(source.slice(found.index + found[0].length), ";") };
}

function propertiesIn(members) {
    return Object.fromEntries(members.map((member) => /^(\w+)\??: (.*)/.exec(member)?.slice(1)).filter(Boolean));
}

/** The members of an object type, each with its own type. Empty for any other type. */
export function fieldsOf(type) {
    const parts = split(type, "&|");
    if (parts.length > 1) return Object.assign({}, ...parts.map(fieldsOf));
    if (type.startsWith("{")) return propertiesIn(split(type.slice(1), ";"));
    const [, name, rest = ""] = /^(\w*)(?:<(.*))?/.exec(type);
    const [inner, keys] = split(rest, ",");
    if (name === "Partial") return fieldsOf(inner);
    if (name === "Pick" || name === "Omit") {
        const isNamed = (key) => keys.includes(`"${key}"`) || keys.includes(`\`${key.split("_")[0]}_$`);
        return Object.fromEntries(Object.entries(fieldsOf(inner)).filter(([key]) => isNamed(key) === (name === "Pick")));
    }
    const declared = name && !type.endsWith("]") && declarationOf(name);
    return declared ? Object.assign({}, ...declared.bases.map(fieldsOf), propertiesIn(declared.members)) : {};
}

/** The constructor and the methods of a class or an interface, each as its name and the types of its parameters. */
export function callsOf(name) {
    return declarationOf(name).members.flatMap((member) => {
        const found = /^(\w+)(?:<[^>]*>)?\((.*)/.exec(member);
        return found ? [[found[1], split(found[2], ",").map((parameter) => parameter.replace(/^\w+\??: /, ""))]] : [];
    });
}

/** What `typeof` gives for the values of a type, with "array" and "any" as kinds of their own. */
export function kindsOf(type) {
    return split(type, "|").flatMap((part) => {
        const [, owner, key] = /^(\w+)\["(\w+)"\]$/.exec(part) ?? [];
        if (owner) return kindsOf(fieldsOf(owner)[key]);
        const alias = new RegExp(`type ${/^\w*/.exec(part)[0]}(?:<[^>]*>)? = (.*)`).exec(source);
        if (alias) return kindsOf(split(alias[1], ";")[0]);
        if (part.endsWith("[]") || part.startsWith("Iterable")) return "array";
        if (part.includes("\u2192")) return "function";
        if (/^("|string$)/.test(part)) return "string";
        if (/^(true|boolean)$/.test(part)) return "boolean";
        if (/^(unknown|any|T)$/.test(part)) return "any";
        return /^(number|bigint|null|Date|AbortSignal)$/.test(part) ? part : "object";
    });
}
