using System.Collections.Immutable;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Rendering;

namespace Interview.Questions.Reading;

/// <summary>Reads a quiz.</summary>
/// <remarks>
/// A question that is unknown or has faults is left out and reported: a shorter quiz serves a learner better than none.
/// </remarks>
internal static class QuizReader
{
    private const int MaxMinutes = 24 * 60;

    /// <summary>Parses a quiz and its links. The result has no quiz if it has errors or no valid questions.</summary>
    /// <param name="slug">The file name without its extension.</param>
    /// <param name="questions">Every question file, good or bad, by id.</param>
    public static ReadQuiz Read(string slug, BankFile file, ContentFiles<ReadQuestion> questions)
    {
        var markdown = MarkdownFile.Read(file, MarkdownBody.WithinPage);
        if (markdown is null)
        {
            return new ReadQuiz(slug, file, Quiz: null, Line: 1, LeftOut: [], Links: []);
        }

        var fields = new Fields(markdown.FrontMatter, file.Faults, ["slug", "title", "minutes", "sections"]);
        var declared = fields.Text("slug");
        if (declared.Length > 0 && declared != slug)
        {
            file.Faults.Add(
                fields.LineOf("slug"), $"The slug is \"{declared}\", the file says \"{slug}\".", "Make them match.");
        }

        var sectionMaps = fields.Maps("sections");
        var title = fields.Text("title");
        var introduction = markdown.Body.Render(markdown.Body.Blocks);
        var duration = TimeSpan.FromMinutes(fields.Integer("minutes", 1, MaxMinutes));
        var leftOut = new List<TextFault>();
        var used = new HashSet<string>(StringComparer.Ordinal);
        var sections = new List<QuizSection>();
        foreach (var map in sectionMaps)
        {
            sections.Add(ReadSection(map, file.Faults, questions, used, leftOut));
        }

        var quiz = new Quiz(
            slug, title, introduction, duration, [.. sections.Where(section => !section.Questions.IsEmpty)]);
        if (used.Count == 0)
        {
            file.Faults.Add(fields.LineOf("sections"), "The quiz has no questions.", "Add sections with questions.");
        }

        var isUsable = file.Faults.IsEmpty && !quiz.Sections.IsEmpty;
        return new ReadQuiz(
            slug, file, isUsable ? quiz : null, fields.LineOf("sections"), [.. leftOut], [.. markdown.Body.Links]);
    }

    private static QuizSection ReadSection(
        YamlMap map,
        FaultList faults,
        ContentFiles<ReadQuestion> questions,
        HashSet<string> used,
        List<TextFault> leftOut)
    {
        var fields = new Fields(map, faults, ["name", "title", "questions"]);
        var included = ImmutableArray.CreateBuilder<Question>();
        foreach (var (line, id) in fields.Texts("questions").Select(text => (text.Line, text.Value)))
        {
            var read = questions.Find(id);
            if (!used.Add(id))
            {
                LeaveOut("appears twice", "Keep one of the two.");
            }
            else if (read?.Question is OpenQuestion)
            {
                LeaveOut("is an open question, which only the learner can grade", "Remove it from the quiz.");
            }
            else if (read?.Question is CodeQuestion)
            {
                LeaveOut("is a coding exercise, which has a page of its own", "Remove it from the quiz.");
            }
            else if (read?.Question is { } question)
            {
                included.Add(question);
            }
            else if (read is null)
            {
                LeaveOut("does not exist", "Correct the id, or remove it.");
            }
            else
            {
                LeaveOut("was skipped", $"Fix the errors in {read.File.Path}.");
            }

            void LeaveOut(string why, string advice) =>
                leftOut.Add(new TextFault(line, $"The question \"{id}\" {why}.", advice));
        }

        return new QuizSection(fields.Text("name"), fields.Text("title"), included.DrainToImmutable());
    }
}

/// <summary>The result of parsing a quiz file.</summary>
/// <param name="Slug">The file name without its extension.</param>
/// <param name="File">The source file and its errors.</param>
/// <param name="Quiz">The quiz, or null if the file has errors or no good question.</param>
/// <param name="Line">The line of its sections.</param>
/// <param name="LeftOut">The errors for listed questions that were skipped.</param>
/// <param name="Links">The links in its introduction.</param>
internal sealed record ReadQuiz(
    string Slug,
    BankFile File,
    Quiz? Quiz,
    int Line,
    ImmutableArray<TextFault> LeftOut,
    ImmutableArray<LinkUse> Links);
