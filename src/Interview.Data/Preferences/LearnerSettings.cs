using System.ComponentModel.DataAnnotations.Schema;
using System.Diagnostics.CodeAnalysis;
using Interview.Mocks.Sessions;
using Interview.Practice.Memory;

namespace Interview.Data.Preferences;

/// <summary>A learner's preferences. The initializers reject invalid values.</summary>
public sealed record LearnerSettings
{
    /// <summary>The maximum daily goal, in questions.</summary>
    internal const int MaxDailyQuestions = 200;

    /// <summary>The default settings.</summary>
    public static LearnerSettings Default { get; } = new();

    /// <summary>The color theme.</summary>
    public Theme Theme
    {
        get;
        init
        {
            if (!Enum.IsDefined(value))
            {
                throw new ArgumentOutOfRangeException(nameof(value), value, "There is no such theme.");
            }

            field = value;
        }
    }

    /// <summary>The animation preference.</summary>
    public Motion Motion
    {
        get;
        init
        {
            if (!Enum.IsDefined(value))
            {
                throw new ArgumentOutOfRangeException(
                    nameof(value), value, "Motion must follow the system setting or be reduced.");
            }

            field = value;
        }
    }

    /// <summary>
    /// Whether single-key shortcuts such as <c>/</c> are disabled. Speech input and hand tremors can trigger them by
    /// accident.
    /// </summary>
    public bool IgnoresSingleKeys { get; init; }

    /// <summary>Whether sessions ask for the learner's confidence by default.</summary>
    [Column("asks_certainty")]
    public bool AsksConfidence { get; init; }

    /// <summary>The target probability of recall when a review is due, from 0.70 to 0.97.</summary>
    public double DesiredRetention
    {
        get;
        init
        {
            var isInRange = value is >= SpacedRepetition.MinRetention and <= SpacedRepetition.MaxRetention;
            if (!isInRange)
            {
                throw new ArgumentOutOfRangeException(nameof(value), value, "Retention must be from 0.70 to 0.97.");
            }

            field = value;
        }
    } = 0.90;

    /// <summary>A daily goal, from 1 to 200. It has no effect, and only the learner's download shows it.</summary>
    public int DailyQuestions
    {
        get;
        init
        {
            if (value is < 1 or > MaxDailyQuestions)
            {
                throw new ArgumentOutOfRangeException(
                    nameof(value), value, "The daily goal must be from 1 to 200 questions.");
            }

            field = value;
        }
    } = 20;

    /// <summary>The IANA time zone, such as <c>Europe/Berlin</c>, or null to use the browser's.</summary>
    public string? TimeZone
    {
        get;
        init
        {
            if (value is not null && !IsTimeZone(value))
            {
                throw new ArgumentException($"There is no time zone \"{value}\".", nameof(value));
            }

            field = value;
        }
    }

    /// <summary>The local date of the learner's interview, or null if not set.</summary>
    public DateOnly? InterviewOn { get; init; }

    /// <summary>The learner's target level, or null if not set.</summary>
    public InterviewLevel? Level
    {
        get;
        init
        {
            if (value is not null && !Enum.IsDefined(value.Value))
            {
                throw new ArgumentOutOfRangeException(nameof(value), value, "There is no such level.");
            }

            field = value;
        }
    }

    /// <summary>Whether the learner wants an email when reviews are due.</summary>
    public bool EmailsReviews { get; init; }

    /// <summary>Determines whether a name is a known IANA time zone.</summary>
    public static bool IsTimeZone([NotNullWhen(true)] string? name) => TimeZones.Find(name) is not null;
}
