"""The kinds of mail, found in the source. ``python -m tests.support.mail_kinds`` prints them.

The kind of a mail is the fixed words of its key: ``f"invoice-sending:{sending.id}:{person.id}"`` is of the kind
"invoice-sending". Where a function takes the key or a piece of it as a parameter, each caller makes a kind of its own:
``f"case:{case.id}:{key}"`` called with "ruling" is "case-ruling". So other words need another key.
"""

import ast
import re
from functools import cache, cached_property
from itertools import product
from pathlib import Path

ROOT = Path(__file__).parents[2]
ANY = "*"
"""In a pattern, what differs from mail to mail."""


class Module:
    """A file of the source, parsed only when a function is looked for that it may call."""

    def __init__(self, file):
        self.name = ".".join(file.relative_to(ROOT).with_suffix("").parts).removesuffix(".__init__")
        self.source = file.read_text()

    @cached_property
    def tree(self):
        return ast.parse(self.source)

    @cached_property
    def imported(self):
        found = {}
        for node in self.tree.body:
            if isinstance(node, ast.ImportFrom):
                found.update((alias.asname or alias.name, f"{node.module}.{alias.name}") for alias in node.names)
        return found

    @cached_property
    def calls(self):
        """Each call: the full name of what is called, the function that it stands in, and the call."""
        found = []
        for function in self.tree.body:
            for node in ast.walk(function):
                if isinstance(node, ast.Call):
                    call = _without_partial(node)
                    found.append((self._full_name(call.func), function, call))
        return found

    def _full_name(self, called):
        if isinstance(called, ast.Name):
            return self.imported.get(called.id, f"{self.name}.{called.id}")
        if isinstance(called, ast.Attribute):
            return f"{self._full_name(called.value)}.{called.attr}"
        return ""


def _without_partial(call):
    """``partial(tell, key)`` as ``tell(key)``."""
    if isinstance(call.func, ast.Name) and call.func.id == "partial":
        return ast.Call(call.args[0], call.args[1:], call.keywords)
    return call


@cache
def modules():
    return [Module(file) for file in (ROOT / "govern").rglob("*.py")]


@cache
def callers(home, name):
    """Where the function of this module and name is called: the module, the function there, and the call."""
    package = home.rpartition(".")[0]
    found = []
    for module in modules():
        if name in module.source and (module.name == home or package in module.source):
            found += [(module, outer, call) for called, outer, call in module.calls if called == f"{home}.{name}"]
    return found


def _patterns(node, module, function):
    """All that an expression in this function can be, with ANY for what the source does not say."""
    if isinstance(node, ast.Constant) and isinstance(node.value, str):
        return {node.value}
    if isinstance(node, ast.FormattedValue):
        return _patterns(node.value, module, function)
    if isinstance(node, ast.JoinedStr | ast.BinOp):
        joined = node.values if isinstance(node, ast.JoinedStr) else [node.left, node.right]
        pieces = [_patterns(piece, module, function) for piece in joined]
        return {"".join(choice) for choice in product(*pieces)}
    if isinstance(node, ast.IfExp):
        return _patterns(node.body, module, function) | _patterns(node.orelse, module, function)
    if isinstance(node, ast.Call):
        return _returned(ast.unparse(node.func), module) or {ANY}
    if isinstance(node, ast.Name):
        return _assigned(node.id, module, function) | _passed(node.id, module, function) or {ANY}
    return {ANY}


def _assigned(name, module, function):
    found = set()
    for node in ast.walk(function):
        if isinstance(node, ast.Assign):
            pairs = [(node.targets[0], node.value)]
            if isinstance(node.targets[0], ast.Tuple) and isinstance(node.value, ast.Tuple):
                pairs = zip(node.targets[0].elts, node.value.elts, strict=False)
            for target, value in pairs:
                if ast.unparse(target) == name:
                    found |= _patterns(value, module, function)
    return found


def _returned(name, module):
    """What a function of the same module returns, where its name says that it makes a key."""
    for function in module.tree.body:
        if isinstance(function, ast.FunctionDef) and function.name == name and name.endswith("key"):
            return _patterns(function.body[-1].value, module, function)
    return set()


def _passed(name, module, function):
    if not isinstance(function, ast.FunctionDef):
        return set()
    positional = [argument.arg for argument in function.args.args]
    if name not in positional + [argument.arg for argument in function.args.kwonlyargs]:
        return set()
    found = set()
    for caller, outer, call in callers(module.name, function.name):
        given = dict(zip(positional, call.args, strict=False))
        given.update((keyword.arg, keyword.value) for keyword in call.keywords)
        if any(isinstance(argument, ast.Starred) for argument in call.args) and name not in given:
            found.add(ANY)
        elif name in given and outer is not function:
            found |= _patterns(given[name], caller, outer)
    return found


@cache
def key_patterns():
    """Every key that the source can queue, such as "invoice-sending:*:*", with the module that queues it."""
    found = {}
    for module, function, call in callers("govern.services.notifications.actions.queue", "queue_mail"):
        (key,) = (keyword.value for keyword in call.keywords if keyword.arg == "key")
        found.update(dict.fromkeys(_patterns(key, module, function), module.name))
    return found


def _words(pattern):
    return "-".join(re.findall(r"[a-z][a-z_]*", pattern))


def kinds():
    """Every kind, with the module that queues it."""
    found = {_words(pattern): module for pattern, module in key_patterns().items()}
    # What is sent while somebody waits has no key: it is called after the function that sends it.
    for module, function, _call in callers("govern.services.notifications.actions.sending", "send_now"):
        found[function.name] = module.name
    return found


@cache
def kind_of(key):
    """The kind of the mail with this key: of the patterns that fit, the one that says most."""
    fitting = []
    for pattern in key_patterns():
        if re.fullmatch(re.escape(pattern).replace(re.escape(ANY), ".*"), key):
            fitting.append(_words(pattern))
    return max(fitting, key=len, default="")


if __name__ == "__main__":
    for kind, module in sorted(kinds().items(), key=lambda pair: pair[::-1]):
        print(f"{kind:40}{module}")  # noqa: T201
