namespace Interview.Practice.Memory;

/// <summary>How well something was remembered when it was asked for: the four grades of FSRS and Anki.</summary>
public enum Recall
{
    /// <summary>Forgotten.</summary>
    Again = 1,

    /// <summary>Remembered with much effort. It is a pass: a wrong answer is never Hard.</summary>
    Hard = 2,

    /// <summary>Remembered.</summary>
    Good = 3,

    /// <summary>Remembered immediately.</summary>
    Easy = 4,
}
