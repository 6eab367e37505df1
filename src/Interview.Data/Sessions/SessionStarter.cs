using System.Buffers.Binary;
using System.Security.Cryptography;
using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Creates sessions and snapshots their questions.</summary>
internal sealed class SessionStarter(ITransactionRunner transactions, QuestionSnapshots questions, TimeProvider time)
{
    private const string RetryTitleSuffix = ", the wrong ones again";

    /// <summary>Starts a session of a whole quiz.</summary>
    public Task<Guid> Start(Guid user, Quiz quiz, QuizMode mode, bool asksConfidence, CancellationToken cancel)
    {
        var now = time.GetNow();
        var session = new SessionRow
        {
            Id = Guid.CreateVersion7(now),
            UserId = user,
            Quiz = quiz.Slug,
            Title = quiz.Title,
            Mode = mode,
            AsksCertainty = asksConfidence,
            StartedAt = now,
            Deadline = mode == QuizMode.Exam ? now + quiz.TimeLimit : null,
        };
        var asked = quiz.Sections.SelectMany(section => section.Questions, (section, question) =>
            new PlannedQuestion(section.Name, section.Title, question.Id, question.ContentHash, question)
            {
                // A question that isn't a drawn variant has a seed of 0, and gets a random one.
                Seed = question.Seed == 0 ? null : question.Seed,
            });
        return transactions.Run(db => Write(db, session, [.. asked]), cancel);
    }

    /// <summary>Starts a practice session with the missed and unanswered questions.</summary>
    public Task<SessionCommandResult<Guid?>> StartRetry(Guid user, Guid session, CancellationToken cancel) =>
        transactions.Run(db => StartRetry(db, user, session), cancel);

    private async Task<SessionCommandResult<Guid?>> StartRetry(InterviewDb db, Guid user, Guid session)
    {
        var now = time.GetNow();
        var ended = await db.Sessions.SingleOrDefaultAsync(row => row.Id == session && row.UserId == user);
        if (ended is null)
        {
            return new(SessionOutcome.NotFound);
        }

        if (ended.EndedAt(now) is null)
        {
            return new(SessionOutcome.StillRunning);
        }

        var items = await SessionReader.LoadItems(db, ended, questions, CancellationToken.None);
        var missedItems = items
            .Where(item => item is { IsRetry: false, IsCorrect: false, Question: not CodeQuestion })
            .Where(item => !QuestionIds.IsReserved(item.Question.Id))
            .ToList();
        if (missedItems.Count == 0)
        {
            return new(SessionOutcome.NoQuestionsLeft);
        }

        var retryId = await Write(db, CreateRetrySession(ended, now), missedItems.ConvertAll(ToRetryQuestion));
        return new(SessionOutcome.Succeeded, retryId);
    }

    private static SessionRow CreateRetrySession(SessionRow ended, DateTimeOffset now)
    {
        var title = ended.Title;
        if (!title.EndsWith(RetryTitleSuffix, StringComparison.Ordinal))
        {
            title += RetryTitleSuffix;
        }

        return new SessionRow
        {
            Id = Guid.CreateVersion7(now),
            UserId = ended.UserId,
            Quiz = ended.Quiz,
            Title = title,
            Mode = QuizMode.Practice,
            AsksCertainty = ended.AsksCertainty,
            StartedAt = now,
            Deadline = null,
        };
    }

    /// <summary>
    /// Uses the current version of the question, which may have been corrected, or its snapshot if it was removed.
    /// </summary>
    private PlannedQuestion ToRetryQuestion(SessionItem item)
    {
        var asked = item.Question;
        var current = questions.FindCurrent(asked.Id);
        if (current is null)
        {
            return new PlannedQuestion(item.Section, item.SectionTitle, asked.Id, asked.ContentHash, null);
        }

        return new PlannedQuestion(item.Section, item.SectionTitle, current.Id, current.ContentHash, current);
    }

    /// <summary>Inserts a session and its questions, in order.</summary>
    public static async Task<Guid> Write(InterviewDb db, SessionRow session, List<PlannedQuestion> asked)
    {
        await QuestionSnapshots.SaveAll(db, [.. asked.Select(item => item.ToKeep).OfType<Question>()]);
        db.MarkLearnerChanged(session.UserId);
        db.Sessions.Add(session);
        await db.SaveChangesAsync();

        var items = asked.Select((item, index) => new
        {
            Place = index,
            item.SetRow,
            item.Section,
            item.SectionTitle,
            item.QuestionId,
            item.ContentHash,
            Seed = item.Seed is { } seed
                ? unchecked((long)seed)
                : BinaryPrimitives.ReadInt64LittleEndian(RandomNumberGenerator.GetBytes(sizeof(long))),
        });
        await db.InsertMany(
            items,
            """
            INSERT INTO session_items (
                session_id, place, section, section_title,
                question_id, content_hash, seed,
                is_flagged, is_shown, hints, draft_number, set_row)
            SELECT {1}, CAST(value ->> 'Place' AS integer), value ->> 'Section', value ->> 'SectionTitle',
                value ->> 'QuestionId', value ->> 'ContentHash', CAST(value ->> 'Seed' AS bigint),
                false, false, 0, 0,
                CAST(value ->> 'SetRow' AS integer)
            FROM new_rows
            """,
            session.Id);
        return session.Id;
    }

    /// <summary>A question to ask. <c>ToKeep</c> is null if its text is already stored.</summary>
    public sealed record PlannedQuestion(
        string Section, string SectionTitle, string QuestionId, string ContentHash, Question? ToKeep)
    {
        /// <summary>The seed for the question's variant and option order, or null for a random seed.</summary>
        public ulong? Seed { get; init; }

        /// <inheritdoc cref="SessionItemRow.SetRow"/>
        public int? SetRow { get; init; }
    }
}
