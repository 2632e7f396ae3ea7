# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lets tests assert the code of an order's reason, and not its sentence."""

from string import Formatter

from robot_swarm_orch.domain.order_reasons import Clause, OrderReason

SAMPLES = {'d': 3, 'f': 7.0, 'g': 2.5, 's': 'x1'}


def has_reason(text, code, **args):
    """Return whether a reason, or one that is nested in it, has this code and these arguments."""
    return any(part.code is code and args.items() <= part.args.items()
               for part in OrderReason.read(text).parts())


def sample(code, **given):
    """Return a reason with this code, and the last of the codes that each argument may have."""
    args = {}
    for name, spec in code.formats.items():
        if name not in code.nested:
            args[name] = SAMPLES.get(spec[-1:], f'a {name}')
        else:
            inner = sample((code.nested[name] or [OrderReason.NO_CHARGER])[-1])
            args[name] = [inner, inner] if spec else inner
    return code(**{**args, **given})


def reword_all(monkeypatch):
    """Give every reason another sentence, which is longer and matches no known wording."""
    def reworded(template):
        return ''.join(literal.upper()[::-1] * 2 + (f'<{{{name}:{spec}}}>' if name else '')
                       for literal, name, spec, _ in Formatter().parse(template))
    for code in (*OrderReason.codes(), *Clause.codes()):
        monkeypatch.setattr(code, 'text', reworded(code.text))
        monkeypatch.setattr(code, 'one', reworded(code.one))
