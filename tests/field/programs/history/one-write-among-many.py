"""A person writes once to a znode that an application writes all the time. The list of that person's session has the change, or says that some are missing."""

from history import Console, Ensemble, force_thinning, session, stay_within_minute, warns
from support import Wrong, main, zk


def check():
    members = Ensemble()
    app, somebody = zk(members.address), zk(members.address)
    app.create('/offset', b'0')
    console = Console([members.cluster()]).level()
    stay_within_minute(5)
    for n in range(1, 21):
        app.set('/offset', b'%d' % n)
        if n == 10:
            somebody.set('/offset', b'reset by hand')
    force_thinning(console, app)
    answer = console.get('changes', by='all', session=session(somebody))
    if not answer['changes'] and not warns(answer, console.get('changes', by='all', session='0x1234')):
        raise Wrong('the history says that the session which reset the offset changed nothing')
    return 'the history has the one write of the other session'


main(check)
