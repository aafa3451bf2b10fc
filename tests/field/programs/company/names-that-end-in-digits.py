"""A persistent znode that is named after an account number is not sequential. A comparison lists it, or reports that it
skipped znodes.
"""

from company import Trees, main
from support import Wrong


def check():
    trees = Trees({'accounts/main': ('on', 'on')})
    without = trees.compare()[1]
    for side, limit in (('left', b'100'), ('right', b'5')):
        trees.client.create(f'/{side}/accounts/482910375566/limit', limit, makepath=True)
    if trees.compare()[1] == without:
        raise Wrong(f'/accounts/482910375566/limit is 100 and 5, and the result is that of trees without it: {without.strip()}')
    return 'the comparison does not silently skip the account'


main(check)
