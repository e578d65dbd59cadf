/**
 * Shows the host that an external link opens, as the browser parses it: without user name and password, and in punycode.
 * `<bdi>` keeps a right-to-left override in the link's text from reversing the host. Throws a `TypeError` for an invalid URL.
 */
export const ExternalLinkHostname = ({ url }: { url: string }) => (
  <bdi dir="ltr" style={{ overflowWrap: 'anywhere' }}>
    {new URL(url).host}
  </bdi>
)
