points:
  - A session is looked up on each request, so I can revoke it immediately.
  - A signed token is verified without a call, so it works until it expires.
  - I choose by how fast access has to end, and how many lookups I can afford.
say: For one web app, I'd use a session cookie. Tokens pay off when many services have to verify.

takes:
  - question: api/sessions-for-an-admin-app
  - id: locking-out-a-token-holder
    situation: >-
      Forty services have to authenticate each request, and the auth service can't take a call for every one. It can
      take one from each user every few minutes. A locked account has to lose access within ten minutes, and other users
      should stay logged in for weeks.
    ask: What do clients hold after they log in?
    options:
      - text: A ten-minute signed token, and a refresh token that we can revoke.
      - text: A signed token that lasts for weeks, which we delete when we lock the account.
        reply: >-
          You can't delete the client's copy. Services verify it without asking anyone, so it works until it expires.
      - text: A random session ID, which each service looks up at the auth service.
        reply: That revokes immediately, but it takes a call for every request, which the auth service can't handle.
      - text: A ten-minute signed token, which any service renews without a lookup.
        reply: Then a locked user just keeps renewing. The renewal is where you have to check the account.
    lesson: >-
      Services verify the short-lived token by themselves. The refresh is looked up like a session, so a locked account
      stops working when its last token expires.
