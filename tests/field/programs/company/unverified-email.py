"""With `userClaim: email`, an address that the provider marks as unverified cannot log in. Cognito sends the string "false"."""

import json

from company import Console, Provider, Rows, main, member, readers


def check():
    rows, provider = Rows(), Provider()
    console = Console(readers(member(), ['user:ann@corp.example'], {'oidc': provider.login | {'userClaim': 'email'}})).started()
    for verified in (True, False, 'true', 'false'):
        visitor, refusal = provider.visit(console, {'email': 'ann@corp.example', 'email_verified': verified})
        reads, seen = visitor.reads()
        (rows.add if isinstance(verified, str) else rows.control)(
            f'email_verified: {json.dumps(verified)}', reads == (verified in (True, 'true')), refusal or seen
        )
    return rows.verdict('only a verified address logs in')


main(check)
