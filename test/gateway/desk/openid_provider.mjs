// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

// Runs npm's oidc-provider on loopback, configured by a JSON file; see login_servers.py.

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

const { library, port, keys, redirectUris, accounts } = JSON.parse(readFileSync(process.argv[2]));
const { default: Provider } = await import(pathToFileURL(library));

const provider = new Provider(`http://localhost:${port}`, {
  jwks: { keys },
  cookies: { keys: ['only for tests'] },
  clients: [
    { client_id: 'console', client_secret: 'a+b c/d~', redirect_uris: redirectUris, token_endpoint_auth_method: 'client_secret_post' },
    { client_id: 'wms', client_secret: 'wms', grant_types: ['client_credentials'], response_types: [], redirect_uris: [] },
  ],
  pkce: { required: () => true },
  // Name and roles go into the ID token, in the form that Keycloak uses.
  conformIdTokenClaims: false,
  claims: { profile: ['preferred_username', 'realm_access'] },
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, ...accounts[sub] }) }),
  extraTokenClaims: () => ({ realm_access: { roles: ['offline_access', 'shift'] } }),
  features: {
    clientCredentials: { enabled: true },
    encryption: { enabled: true },
    resourceIndicators: {
      getResourceServerInfo: (_, audience) => ({ audience, scope: '', accessTokenFormat: 'jwt', accessTokenTTL: 300 }),
    },
  },
});
provider.use(async (context, next) => {
  await next();
  context.set('Content-Security-Policy', "default-src 'self' 'unsafe-inline'");  // its pages name a web font
});
provider.listen(port, '127.0.0.1');
