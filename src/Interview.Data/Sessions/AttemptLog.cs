using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Adds attempts.</summary>
internal static class AttemptLog
{
    /// <summary>Inserts an attempt with raw SQL, because the change tracker takes four times as long.</summary>
    public static Task Add(InterviewDb db, AttemptRow attempt)
    {
        db.MarkLearnerChanged(attempt.UserId);
        return db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO attempts
                (id, user_id, session_id, place, question_id, content_hash, seed, try, response, score, certainty, at,
                 hints, took_ms, moves_schedule, verdict)
            VALUES
                ({attempt.Id}, {attempt.UserId}, {attempt.SessionId}, {attempt.Index}, {attempt.QuestionId},
                 {attempt.ContentHash}, {attempt.Seed}, {attempt.Try}, {attempt.Response}, {attempt.Score},
                 {(int?)attempt.Confidence}, {db.ToColumnValue(attempt.At)},
                 {attempt.Hints}, {attempt.TookMs}, {attempt.MovesSchedule}, {attempt.Verdict})
            """);
    }
}
