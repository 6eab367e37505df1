namespace Interview.Questions.Reading;

/// <summary>Turns a guide into an open question, to say its topic aloud and compare.</summary>
internal static class GuideQuestion
{
    /// <summary>Creates the question, or returns null if the guide doesn't produce a valid one.</summary>
    public static Question? Create(Guide guide, Topic topic, Registers registers)
    {
        var id = $"guides/{topic.Slug.Replace('/', '-')}";

        // The file is valid, so its front matter ends, and it has its four headings.
        var parts = guide.Text.Split("\n---", 2)[^1].Split("\n## ");
        var say = Section(GuideHeadings.Say);
        var points = say.Split("\n- ").Select(sentence => sentence.TrimStart('-', ' ')).Take(3);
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

            {Section(GuideHeadings.TradeOff)}

            {say}

            ## Rubric

            - Says what it is: {guide.Summary}
            - Names the trade-off, with both of its sides.
            {string.Join('\n', points.Select(sentence => $"- Makes this point: {sentence}"))}

            """;
        return QuestionReader.Read(id, BankFile.FromText($"questions/{id}.md", text), registers).Question;

        string Section(string heading) => string.Join("\n\n", parts
            .Where(part => part.StartsWith(heading + "\n", StringComparison.Ordinal))
            .SelectMany(part => part[heading.Length..].Trim().Split("\n\n"))
            .Where(paragraph => !IsPicture(paragraph)));
    }

    private static bool IsPicture(string paragraph) =>
        paragraph.StartsWith("```", StringComparison.Ordinal) || (paragraph is ['[', .., ')']);
}
