namespace Interview.Exchange.Anki;

/// <summary>The tables and default settings of an Anki schema 11 collection.</summary>
internal static class AnkiSchema
{
    /// <summary>The ID of our note type. It's fixed so that a later import finds the notes.</summary>
    public const long Model = 1_734_000_000_001;

    /// <summary>The name of our note type.</summary>
    public const string ModelName = "Interview question";

    /// <summary>The id of the deck.</summary>
    public const long Deck = 1_734_000_000_002;

    public const string Tables = """
        CREATE TABLE col (
            id integer PRIMARY KEY, crt integer NOT NULL, mod integer NOT NULL, scm integer NOT NULL,
            ver integer NOT NULL, dty integer NOT NULL, usn integer NOT NULL, ls integer NOT NULL,
            conf text NOT NULL, models text NOT NULL, decks text NOT NULL, dconf text NOT NULL, tags text NOT NULL);
        CREATE TABLE notes (
            id integer PRIMARY KEY, guid text NOT NULL, mid integer NOT NULL, mod integer NOT NULL,
            usn integer NOT NULL, tags text NOT NULL, flds text NOT NULL, sfld integer NOT NULL, csum integer NOT NULL,
            flags integer NOT NULL, data text NOT NULL);
        CREATE TABLE cards (
            id integer PRIMARY KEY, nid integer NOT NULL, did integer NOT NULL, ord integer NOT NULL,
            mod integer NOT NULL, usn integer NOT NULL, type integer NOT NULL, queue integer NOT NULL,
            due integer NOT NULL, ivl integer NOT NULL, factor integer NOT NULL, reps integer NOT NULL,
            lapses integer NOT NULL, left integer NOT NULL, odue integer NOT NULL, odid integer NOT NULL,
            flags integer NOT NULL, data text NOT NULL);
        CREATE TABLE revlog (
            id integer PRIMARY KEY, cid integer NOT NULL, usn integer NOT NULL, ease integer NOT NULL,
            ivl integer NOT NULL, lastIvl integer NOT NULL, factor integer NOT NULL, time integer NOT NULL,
            type integer NOT NULL);
        CREATE TABLE graves (usn integer NOT NULL, oid integer NOT NULL, type integer NOT NULL);
        CREATE INDEX ix_notes_usn ON notes (usn);
        CREATE INDEX ix_cards_usn ON cards (usn);
        CREATE INDEX ix_revlog_usn ON revlog (usn);
        CREATE INDEX ix_cards_nid ON cards (nid);
        CREATE INDEX ix_cards_sched ON cards (did, queue, due);
        CREATE INDEX ix_revlog_cid ON revlog (cid);
        CREATE INDEX ix_notes_csum ON notes (csum);
        """;

    public const string Collection =
        "INSERT INTO col VALUES (1, $day, $now, $now, 11, 0, 0, 0, $conf, $models, $decks, $options, '{}')";

    private const string Configuration = """
        {"activeDecks": [1], "curDeck": 1, "newSpread": 0, "collapseTime": 1200, "timeLim": 0, "estTimes": true,
         "dueCounts": true, "curModel": null, "nextPos": 1, "sortType": "noteFld", "sortBackwards": false,
         "addToCur": true}
        """;

    private const string Options = """
        {"1": {"id": 1, "mod": 0, "usn": 0, "name": "Default", "maxTaken": 60, "autoplay": true, "timer": 0,
               "replayq": true, "dyn": false,
               "new": {"bury": true, "delays": [1, 10], "initialFactor": 2500, "ints": [1, 4, 7], "order": 1,
                       "perDay": 20},
               "rev": {"bury": true, "ease4": 1.3, "fuzz": 0.05, "ivlFct": 1, "maxIvl": 36500, "perDay": 100,
                       "minSpace": 1},
               "lapse": {"delays": [10], "leechAction": 0, "leechFails": 8, "minInt": 1, "mult": 0}}}
        """;

    /// <summary>The values of <see cref="Collection"/>.</summary>
    public static IEnumerable<(string Name, object Value)> Settings(DateTimeOffset now) =>
    [
        ("$day", new DateTimeOffset(now.UtcDateTime.Date, TimeSpan.Zero).ToUnixTimeSeconds()),
        ("$now", now.ToUnixTimeMilliseconds()),
        ("$conf", Configuration),
        ("$models", Models(now.ToUnixTimeSeconds())),
        ("$decks", $"{{{GetDeck(1, "Default", now)}, {GetDeck(Deck, "Interview", now)}}}"),
        ("$options", Options),
    ];

    private static string Models(long now)
    {
        var fields = AnkiNote.OwnNames.Select((name, index) => $$"""
            {"name": "{{name}}", "ord": {{index}}, "sticky": false, "rtl": false, "font": "Arial", "size": 20,
             "media": []}
            """);
        return $$$"""
            {"{{{Model}}}": {
              "id": {{{Model}}}, "name": "{{{ModelName}}}", "type": 0, "mod": {{{now}}}, "usn": -1, "sortf": 0,
              "did": {{{Deck}}}, "tags": [], "vers": [], "latexPre": "", "latexPost": "", "req": [[0, "any", [0]]],
              "css": ".card { font: 18px/1.5 sans-serif; max-width: 40em; margin: 0 auto; text-align: left; }",
              "flds": [{{{string.Join(", ", fields)}}}],
              "tmpls": [{
                "name": "Card 1", "ord": 0, "did": null, "bqfmt": "", "bafmt": "",
                "qfmt": "{{Question}}{{#Options}}<p>{{Task}}</p>{{Options}}{{/Options}}",
                "afmt": "{{FrontSide}}<hr id=answer>{{Answer}}{{Explanation}}"}]}}
            """;
    }

    private static string GetDeck(long id, string name, DateTimeOffset now) => $$"""
        "{{id}}": {"id": {{id}}, "name": "{{name}}", "desc": "", "mod": {{now.ToUnixTimeSeconds()}}, "usn": -1,
          "conf": 1, "dyn": 0, "collapsed": false, "browserCollapsed": false, "extendNew": 10, "extendRev": 50,
          "newToday": [0, 0],
          "revToday": [0, 0], "lrnToday": [0, 0], "timeToday": [0, 0]}
        """;
}
