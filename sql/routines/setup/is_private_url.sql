-- Whether a URL plainly names a private address. This is a hint for forms; the engine checks the resolved address at each delivery.
create or replace function tekil.is_private_url(url text) returns boolean
    language sql immutable parallel safe
    return url ~* '^[a-z]+://(localhost|\[::1\]|(127|10|0)([.][0-9]+){3}|(192[.]168|169[.]254|172[.](1[6-9]|2[0-9]|3[01]))([.][0-9]+){2})([:/?]|$)';
revoke all on function tekil.is_private_url(text) from public;
