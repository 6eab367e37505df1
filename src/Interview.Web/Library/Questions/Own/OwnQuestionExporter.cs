using System.Collections.Immutable;
using Interview.Data.Questions;
using Interview.Exchange;
using Interview.Questions;
using Interview.Web.Shared.Scheduling;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Writes a learner's own questions as a file.</summary>
internal sealed class OwnQuestionExporter(OwnQuestions own, OwnPictures pictures, ComputationScheduler scheduler)
{
    /// <summary>Queues the export and returns the file, or null if the learner has no questions.</summary>
    /// <exception cref="OperationCanceledException">The request was canceled.</exception>
    public async Task<ExportedQuestionFile?> Write(Guid? learner, FileFormat format, CancellationToken cancel)
    {
        var questions = await own.ListForUser(learner, cancel);
        var images = await pictures.ListForUser(learner, cancel);
        if (questions.IsEmpty)
        {
            return null;
        }

        return await scheduler.Run(new Requester($"{learner}"), () => Write(format, questions, images), cancel);
    }

    private static ExportedQuestionFile Write(
        FileFormat format, ImmutableArray<Question> questions, IReadOnlyDictionary<string, byte[]> pictures)
    {
        using var file = new MemoryStream();
        var export = Exporting.Write(
            format.Name,
            questions,
            file,
            address => pictures.GetValueOrDefault(address[(address.LastIndexOf('/') + 1)..]));

        // Learners know their questions by title.
        var titles = questions.ToDictionary(
            question => question.Id, question => $"“{question.Title}”", StringComparer.Ordinal);
        var losses = export.Losses.Select(loss => loss with { Question = titles[loss.Question] });
        return new ExportedQuestionFile(file.ToArray(), export with { Losses = [.. losses] });
    }
}

/// <summary>A file of exported questions.</summary>
/// <param name="Bytes">The file.</param>
/// <param name="Export">How many questions it has, and what its format can't hold.</param>
internal sealed record ExportedQuestionFile(byte[] Bytes, Export Export);
