"""Draw small mistakes, and write each into the code behind a switch."""

import ast
from copy import deepcopy
from random import Random

PACKAGES = ("model", "measures", "privacy")
_PAIRS = (
    (ast.Eq, ast.NotEq),
    (ast.Lt, ast.LtE),
    (ast.Gt, ast.GtE),
    (ast.In, ast.NotIn),
    (ast.Is, ast.IsNot),
    (ast.And, ast.Or),
    (ast.Add, ast.Sub),
    (ast.Mult, ast.Div),
    ("min", "max"),
    ("any", "all"),
)
_OTHER = dict(_PAIRS) | {second: first for first, second in _PAIRS}


def mutate(node):
    """Return an expression with one mistake; None if there's none for its kind."""
    match node:
        case ast.Compare(left, [operator, *others], comparators):
            return ast.Compare(left, [_OTHER[type(operator)](), *others], comparators)
        case ast.BoolOp(operator, values):
            return ast.BoolOp(_OTHER[type(operator)](), values)
        case ast.BinOp(left, operator, right) if type(operator) in _OTHER:
            return ast.BinOp(left, _OTHER[type(operator)](), right)
        case ast.UnaryOp(ast.Not(), operand):
            return operand
        case ast.Name(name) if name in _OTHER:
            return ast.Name(_OTHER[name])
        case ast.Constant(int(value)):
            return ast.Constant(not value if isinstance(value, bool) else value + 1)
    return None


def _list_candidates(node, *, in_function=False):
    if isinstance(node, ast.pattern):
        return
    if in_function and mutate(node):
        yield node
    is_function = isinstance(node, ast.FunctionDef)
    for child in node.body if is_function else ast.iter_child_nodes(node):
        yield from _list_candidates(child, in_function=in_function or is_function)


class _Switches(ast.NodeTransformer):
    def __init__(self, names):
        self.names = names

    def visit(self, node):
        self.generic_visit(node)
        if node not in self.names:
            return node
        switch = ast.Call(ast.Name("is_mistaken"), [ast.Constant(self.names[node])], [])
        return ast.IfExp(switch, deepcopy(mutate(node)), node)


def plant(package, seed, count):
    """Rewrite the files of a package, and return a description of each mistake by the number of its switch."""
    files = sorted(file for name in PACKAGES for file in (package / name).rglob("*.py"))
    trees = {file: ast.parse(file.read_bytes()) for file in files}
    candidates = [(file, node) for file, tree in trees.items() for node in _list_candidates(tree)]
    drawn = Random(seed).sample(candidates, count)  # noqa: S311
    descriptions = [
        f"{file.relative_to(package)}:{node.lineno}: {ast.unparse(node)} → {ast.unparse(mutate(node))}"
        for file, node in drawn
    ]
    switches = _Switches({node: number for number, (_, node) in enumerate(drawn)})
    for file in dict(drawn):
        file.write_text(ast.unparse(switches.visit(trees[file])), "utf-8")
    return dict(enumerate(descriptions))
