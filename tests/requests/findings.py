# SPDX-License-Identifier: GPL-3.0-or-later
"""What went wrong, printed at once and once for each kind, route and field."""


class Findings:
    def __init__(self):
        self.requests = 0
        self.repeats = 0  # after a 503, or no answer
        self.where = ""  # seed, cluster and part
        self.kinds = {}  # how many of each
        self._seen = set()

    def add(self, kind, what, request=None, answer=None):
        fields = ", ".join(map(str, request.changed)) if request else ""
        subject = f"{request.operation} {fields}".strip() if request else what
        if (self.where, kind, subject) in self._seen:
            return
        self._seen.add((self.where, kind, subject))
        self.kinds[kind] = self.kinds.get(kind, 0) + 1
        lines = [f"FAILED, {kind}: {what}", self.where]
        if request:
            lines += [subject, str(request)]
        if answer:
            lines.append(f"answer: {answer}")
        print("\n    ".join(lines), flush=True)

    def remark(self, text):
        if text not in self._seen:
            self._seen.add(text)
            print(f"note: {text}", flush=True)
