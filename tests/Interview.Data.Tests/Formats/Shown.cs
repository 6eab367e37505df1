using System.Collections.Immutable;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Interview.Data.Preferences;
using Interview.Practice.Planning;

namespace Interview.Data.Tests.Formats;

/// <summary>What the released app showed to the user who filled the database of a data format.</summary>
public sealed record Shown(
    AccountShown Account, ExamShown Exam, RunShown Run, PlanShown Plan, LearnerSettings Settings)
{
    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, // easier to read, and never part of a page
        Converters = { new JsonStringEnumConverter() },
        WriteIndented = true,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { KeepReleasedNames } },
    };

    public static Shown Read(string file) => JsonSerializer.Deserialize<Shown>(File.ReadAllText(file), Json)!;

    public void Write(string file) => File.WriteAllText(file, JsonSerializer.Serialize(this, Json) + "\n");

    private static void KeepReleasedNames(JsonTypeInfo type)
    {
        foreach (var property in type.Properties.Where(property => property.Name == "asksConfidence"))
        {
            property.Name = "asksCertainty";
        }
    }
}

/// <summary>An account's credentials.</summary>
/// <param name="AuthenticatorKey">The authenticator key, without spaces.</param>
/// <param name="RecoveryCode">An unused recovery code.</param>
/// <param name="Passkey">The credential's id in Base64Url.</param>
/// <param name="Provider">The identity provider and the user's id there.</param>
/// <param name="Cookie">The browser's cookie, split into lines.</param>
public sealed record AccountShown(
    string Email,
    string Password,
    string AuthenticatorKey,
    string RecoveryCode,
    string Passkey,
    ImmutableArray<string> Provider,
    ImmutableArray<string> Cookie);

/// <summary>The result page of an exam.</summary>
/// <param name="Score">The score, such as <c>4.5 of 12</c>.</param>
/// <param name="Confidence">Each confidence level, with its answer count and proportion correct.</param>
public sealed record ExamShown(
    Guid Session, string Score, [property: JsonPropertyName("certainty")] ImmutableArray<string> Confidence);

/// <summary>A half-finished quiz.</summary>
/// <param name="Number">The number of the question at which it stopped, from 1.</param>
/// <param name="Choices">The options or steps, in the order in which the page showed them.</param>
public sealed record RunShown(Guid Session, int Number, ImmutableArray<string> Choices);

/// <summary>The page of a study plan.</summary>
/// <param name="Dates">When its days are due.</param>
/// <param name="Ticks">The items that the user checked off, and the plan's other log entries.</param>
/// <param name="CalendarKey">The secret part of the calendar's address.</param>
public sealed record PlanShown(string Slug, StudyDates Dates, ImmutableArray<string> Ticks, string CalendarKey);
