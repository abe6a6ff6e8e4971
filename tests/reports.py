"""Functions for a step's `report`."""

import pytest


def add_texts(texts):
    return lambda problems: texts.extend(problem.text for problem in problems)


def fail_at_problem(problems):
    for problem in problems:
        pytest.fail(problem.text)
