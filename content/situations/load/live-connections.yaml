points:
  - Each client keeps a connection to one gateway, and I track which gateway has which user.
  - Connections drop, so I store each message first, and a client asks for what it missed.
  - I spread the reconnects over time, so that clients don't all come back at once.
say: The connection is a shortcut. Messages are stored first, and a client asks for what it missed.

takes:
  - id: a-gateway-crashes
    situation: >-
      A chat gateway holds WebSockets for 50,000 phones, and crashes. Friends keep sending messages to those users, and
      none may be lost. The other gateways have room, but the login service handles only 5,000 reconnects a second.
    ask: How do the phones get back, and get their messages?
    options:
      - text: They back off with jitter, and fetch what they missed from storage.
      - text: They all reconnect after a second, and fetch the backlog from storage.
        reply: All 50,000 arrive together, at ten times what login can take. A fixed delay only moves the spike.
      - text: They reconnect after a random delay, and the old gateway resends from its buffer.
        reply: That buffer died with the gateway. Messages have to be stored somewhere else first.
      - text: They reconnect after a random delay, and get pushes from then on.
        reply: Whatever was sent while they were away never arrives. A push is only a shortcut.
    lesson: >-
      Messages are stored before they're pushed, so any gateway can catch a phone up. Random delays spread the
      reconnects over time.
  - id: deploying-twenty-gateways
    situation: >-
      Twenty chat gateways hold a million WebSockets, and you have to restart them all for a release. Users keep sending
      messages, and none may be lost. The login service handles 5,000 reconnects a second, and the gateways have spare
      room.
    ask: How do you roll it out without losing messages?
    options:
      - text: Close connections gradually. Phones reconnect, and ask for what they missed.
      - text: Restart all gateways together. Phones reconnect, and fetch their backlog.
        reply: >-
          A million phones come back at once, and login needs over three minutes for them, even without the retries.
      - text: Restart one gateway at a time. Phones reconnect, and get new messages from then on.
        reply: >-
          A message that's sent between the close and the reconnect has no gateway to go to. The phone has to fetch it.
      - text: Take one gateway at a time out of rotation, and wait for its phones to leave.
        reply: A WebSocket can stay open for days. Unless you close them, the deploy may never finish.
    lesson: >-
      Draining spreads the reconnects, and each phone registers with its new gateway. Messages are stored outside the
      gateways, so the gap loses nothing.
