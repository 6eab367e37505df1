using System.Buffers.Binary;
using System.Security.Cryptography;
using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Creates sessions and snapshots their questions.</summary>
internal sealed class SessionStarter(ITransactionRunner transactions, TimeProvider time)
{
    /// <summary>Starts a session of a whole quiz, and ends the learner's latest running session of it.</summary>
    /// <remarks>A learner can have several after signing in, but they're only asked about the latest one.</remarks>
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
            AsksConfidence = asksConfidence,
            StartedAt = now,
            Deadline = mode == QuizMode.Exam ? now + quiz.TimeLimit : null,
        };
        var asked = quiz.Sections.SelectMany(section => section.Questions, (section, question) =>
            new PlannedQuestion(section.Name, section.Title, question.Id, question.ContentHash, question)
            {
                // A question that isn't a drawn variant has a seed of 0, and gets a random one.
                Seed = question.Seed == 0 ? null : question.Seed,
            });
        return transactions.RunForLearner(user, async db =>
        {
            var latest = db.Sessions.WhereRunning(user, now).Where(row => row.Quiz == quiz.Slug)
                .OrderByDescending(row => row.StartedAt)
                .Select(row => row.Id)
                .Take(1);
            await db.Sessions.Where(row => latest.Contains(row.Id))
                .ExecuteUpdateAsync(rows => rows
                    .SetProperty(row => row.FinishedAt, now)
                    .SetProperty(row => row.Deadline, (DateTimeOffset?)null));
            return await Write(db, session, [.. asked]);
        }, cancel);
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
            Index = index,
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
            SELECT {1}, CAST(value ->> 'Index' AS integer), value ->> 'Section', value ->> 'SectionTitle',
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
