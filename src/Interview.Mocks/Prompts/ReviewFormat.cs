namespace Interview.Mocks.Prompts;

/// <summary>The form of review that a model is asked for, and that <see cref="AiReviewParser"/> reads.</summary>
internal static class ReviewFormat
{
    /// <summary>A text with this sentence is our prompt, not a reply.</summary>
    public const string Request = "Reply with one JSON object in this form:";

    public const string Instructions = $$"""
        - "critique": three to five comments for the candidate, the most important first, each in plain text of at most
          60 words. Say what would break in their own design, what they got wrong, and what to do instead. Don't fault
          them for questions that weren't asked. The test results are final, and you haven't run anything.
        - "opinion": one sentence on the level at which you'd hire them after this interview, if any, and why.
        - "points" and "flags": only those of the rubric that their words show. A buzzword isn't a point, and neither
          is an idea that they reject. A flag counts unless they took it back on their own. If in doubt, leave it
          out.
        - "dives": for each deep dive, the highest level whose answer they gave in their own words: "none", "mid",
          "senior", or "staff".
        - "quote": 5 to 30 consecutive words, copied exactly from one of the candidate's messages or notes, typos
          included. Use a different quote for each point.
        {{Request}}
        {"critique": [""], "opinion": "", "points": [{"id": "p1", "quote": ""}], "flags": [{"id": "f1", "quote": ""}],
         "dives": [{"id": "d1", "quote": "", "level": ""}]}
        """;

    private const string EntriesSchema = """
        {"type": "array", "items": {"type": "object", "required": ["id", "quote"], "properties": {
          "id": {"type": "string"}, "quote": {"type": "string"}, "level": {"type": "string"}}}}
        """;

    public const string Schema = $$"""
        {"type": "object", "required": ["critique", "points", "flags", "dives"], "properties": {
          "critique": {"type": "array", "items": {"type": "string"} }, "opinion": {"type": "string"},
          "points": {{EntriesSchema}}, "flags": {{EntriesSchema}}, "dives": {{EntriesSchema}} } }
        """;

    /// <summary>The ID of a point, flag, or dive, such as <c>p1</c> for the script's first point.</summary>
    public static string FormatId(char kind, int index) => $"{kind}{index + 1}";
}
