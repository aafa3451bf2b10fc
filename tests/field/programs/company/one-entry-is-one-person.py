"""An LDAP user has one name, however they type it, so nobody can approve their own plan by logging in again in capitals. LDAP
also ignores the case of attribute names, and many filters have `samaccountname`.
"""

from company import Console, Visitor, directory, group, main, member, message, person, readers
from support import SetupFailed, Wrong, b64, zk


def check():
    address = member()
    client = zk(address)
    client.create('/live', b'old')
    ann = person('Ann Lee', sAMAccountName='ann')
    ldap = directory([ann, group('sre', ann)]) | {'userFilter': '(samaccountname={user})'}
    roles = [{'name': 'sre', 'who': ['group:sre'], 'can': ['edit', 'jobs', 'approve']}]
    console = Console(readers(address, [], {'ldap': ldap}, roles=roles, approval=[{'paths': ['/live/**']}])).started()
    first, second = Visitor(console, [('x-zoodeck-reason', 'a test')]), Visitor(console)
    for visitor, typed in ((first, 'ann'), (second, 'ANN')):
        if refusal := visitor.log_in(typed, 'pw-of-ann'):
            raise SetupFailed(f'{typed} cannot log in: {refusal}')
    change = {'op': 'set', 'path': '/live', 'data': b64(b'new'), 'version': 0}
    job = first.job(first.ask('POST', '/api/clusters/main/jobs', {'kind': 'change', 'change': change})[1])
    asked = first.ask('POST', f'/api/clusters/main/jobs/{job.get("id")}', {'without': 'ask'})[1]
    if asked.get('state') != 'waiting':
        raise SetupFailed(f'the plan does not wait: {message(asked)}')
    second.job(second.ask('POST', f'/api/clusters/main/jobs/{job["id"]}/approval', {'decision': 'approve'})[1])
    names = first.me()[0], second.me()[0]
    if client.get('/live')[0] != b'old':
        raise Wrong(f'{names[0]} asked, the same entry approved as {names[1]}, and /live was changed')
    if names[0] != names[1]:
        raise Wrong(f'one entry has the names {names}')
    return 'ann and ANN are one person, who cannot approve her own plan'


main(check)
