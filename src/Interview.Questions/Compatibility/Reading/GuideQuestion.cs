namespace Interview.Questions.Reading;

/// <summary>Turns a guide into an open question, which a learner answers aloud and compares with the guide.</summary>
internal static class GuideQuestion
{
    /// <summary>How many sentences of the guide's "Say" section become rubric points.</summary>
    private const int MaxSayPoints = 3;

    /// <summary>Creates the question, or returns null if the guide doesn't produce a valid one.</summary>
    public static Question? Create(Guide guide, Topic topic, Registers registers)
    {
        var id = $"guides/{topic.Slug.Replace('/', '-')}";

        // The file is valid, so its front matter ends, and it has its four headings.
        var body = guide.Text.Split("\n---", 2)[^1];
        var sections = body.Split("\n## ");
        var say = ReadSection(sections, GuideHeadings.Say);
        var points = say.Split("\n- ").Select(sentence => sentence.TrimStart('-', ' ')).Take(MaxSayPoints);
        var text = $"""
            ---
            id: {id}
            title: '{topic.Title.Replace("'", "''", StringComparison.Ordinal)}'
            kind: open
            topic: {topic.Slug}
            level: 3
            ---

            Explain it to an interviewer: what it is, what you trade for it, and what you'd do.

            ## Model answer

            {guide.Summary}

            {ReadSection(sections, GuideHeadings.TradeOff)}

            {say}

            ## Rubric

            - Says what it is: {guide.Summary}
            - Names the trade-off, with both of its sides.
            {string.Join('\n', points.Select(sentence => $"- Makes this point: {sentence}"))}

            """;
        return QuestionReader.Read(id, BankFile.FromText($"questions/{id}.md", text), registers).Question;
    }

    /// <summary>Returns the Markdown under a heading, without its pictures.</summary>
    private static string ReadSection(string[] sections, string heading)
    {
        var paragraphs = sections
            .Where(section => section.StartsWith(heading + "\n", StringComparison.Ordinal))
            .SelectMany(section => section[heading.Length..].Trim().Split("\n\n"))
            .Where(paragraph => !IsPicture(paragraph));
        return string.Join("\n\n", paragraphs);
    }

    private static bool IsPicture(string paragraph)
    {
        var isLink = paragraph.StartsWith('[') && paragraph.EndsWith(')');
        return isLink || paragraph.StartsWith("```", StringComparison.Ordinal);
    }
}
