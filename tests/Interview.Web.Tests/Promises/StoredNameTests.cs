using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Interview.Architecture.Tests;
using Interview.Data.Emails;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Partners;
using Interview.Data.Sessions;
using Interview.Data.Startup;
using Interview.Data.Upgrades.FrozenReports.Grading;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Mocks.Verdicts;
using Interview.Questions.Mocks;
using Interview.Questions.Situations;
using Interview.Web.Study.Offline;
using Microsoft.EntityFrameworkCore;

namespace Interview.Web.Tests.Promises;

/// <summary>Stored JSON and enum values are named after C# members, so a rename could make them unreadable.</summary>
/// <remarks>The formats' databases have only some of the members, and the migrations' test covers columns.</remarks>
public sealed class StoredNameTests
{
    private static readonly (string Name, Type Type)[] PascalCased =
    [
        ("correction", typeof(CorrectionEntry)),
        ("email", typeof(Email)),
        ("feedback", typeof(PartnerFeedback)),
        ("frozen result", typeof(FrozenResult)),
        ("grade", typeof(RubricGrade)),
        ("interview question", typeof(LiveInterviewItem)),
        ("invited member", typeof(InvitedMember)),
        ("mock source", typeof(MockSource)),
        ("pending email", typeof(PendingEmail)),
        ("practice", typeof(PracticeOptions)),
        ("scorecard", typeof(Scorecard)),
        ("set", typeof(SetSnapshot)),
        ("short mock", typeof(ShortMock)),
        ("update request", typeof(SetUpdateRequest)),
        ("version map", typeof(VersionMap)),
    ];

    private static readonly (string Name, Type Type)[] CamelCased =
    [
        ("coding attempt", typeof(CodingAttempt)),
        ("critique", typeof(Critique)),
        ("frozen report", typeof(FrozenReport)),
        ("mock result", typeof(MockResult)),
        ("offline answer", typeof(OfflineAnswer)),
        ("old model review", typeof(ModelReview)),
        ("old verdict", typeof(MockVerdict)),
        ("solo plan", typeof(SoloPlan)),
        ("step", typeof(StepEvent)),
        ("take", typeof(TakeScript)),
    ];

    [Fact]
    public void Stored_JSON_and_enum_values_keep_their_names()
    {
        string[] names =
        [
            .. PascalCased.SelectMany(json => ListNames(JsonSerializerOptions.Default, json.Name, json.Type, [])),
            .. CamelCased.SelectMany(json => ListNames(JsonSerializerOptions.Web, json.Name, json.Type, [])),
            .. ListEnumColumnValues(),
        ];

        Promised.IsStillOffered("stored-names.txt", names);
    }

    private static List<string> ListEnumColumnValues()
    {
        using var db = SqliteDb.Open(new SqliteFile(":memory:", "Data Source=:memory:"));
        return
        [
            .. from entity in db.Model.GetEntityTypes()
               from property in entity.GetFlattenedProperties()
               where property.GetProviderClrType() == typeof(string)
               from value in ListEnumValues(property.ClrType)
               select $"{entity.GetTableName()}.{property.GetColumnName()} = {value}",
        ];
    }

    private static string[] ListEnumValues(Type type)
    {
        var underlying = Nullable.GetUnderlyingType(type) ?? type;
        return underlying.IsEnum ? Enum.GetNames(underlying) : [];
    }

    private static IEnumerable<string> ListNames(JsonSerializerOptions options, string path, Type type, Type[] parents)
    {
        var info = options.GetTypeInfo(Nullable.GetUnderlyingType(type) ?? type);
        if (info.Kind is JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary)
        {
            return ListNames(options, $"{path}[]", info.ElementType!, parents);
        }

        if (info.Kind != JsonTypeInfoKind.Object || parents.Contains(type))
        {
            return ListEnumValues(type).Select(value => $"{path} = {value}").DefaultIfEmpty(path);
        }

        Type[] within = [.. parents, type];
        var derived = (info.PolymorphismOptions?.DerivedTypes ?? []).SelectMany(
            other => ListNames(options, $"{path}({other.TypeDiscriminator})", other.DerivedType, within));

        // A property that can't be read back holds nothing that could be lost.
        return info.Properties.Where(property => property.Set is not null || property.AssociatedParameter is not null)
            .SelectMany(property => ListNames(options, $"{path}.{property.Name}", property.PropertyType, within))
            .Concat(derived)
            .DefaultIfEmpty(path);
    }
}
