using Interview.Practice;

namespace Interview.Data.Sessions;

/// <summary>A try at a question outside a session.</summary>
/// <param name="Text">What was submitted, or null if the learner revealed the answer instead.</param>
/// <param name="Hints">How many hints came before it.</param>
/// <param name="Confidence">The learner's confidence, if they gave it.</param>
/// <param name="Id">Identifies a try that may be sent again, so that it's counted only once.</param>
public sealed record CardAnswer(string? Text, int Hints = 0, Confidence? Confidence = null, Guid? Id = null);
