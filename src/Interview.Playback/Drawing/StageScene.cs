using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Interview.Playback.Drawing;

/// <summary>The base type for the data that the stage animates between a start and an end time.</summary>
public abstract record StageScene
{
    private static readonly JsonSerializerOptions JsonOptions = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase), new RoundingConverter() },
    };

    /// <summary>The name of the script in <c>wwwroot/simulations/stage</c> that draws it.</summary>
    public abstract string Kind { get; }

    /// <summary>The start time, on the scene's own clock.</summary>
    public double Begin { get; init; }

    public double End { get; init; }

    /// <summary>Rounds a time to the precision of all numbers in the scene.</summary>
    internal static double Round(double number) => Math.Round(number, 4);

    /// <summary>Serializes the scene for its drawing script.</summary>
    /// <param name="rewrite">An optional function that rewrites each string.</param>
    public JsonNode ToJson(Func<string, string>? rewrite = null)
    {
        var json = JsonSerializer.SerializeToNode(this, GetType(), JsonOptions)!;
        return rewrite is null ? json : RewriteStrings(json, rewrite)!;
    }

    private static JsonNode? RewriteStrings(JsonNode? json, Func<string, string> rewrite) => json switch
    {
        JsonObject properties => new JsonObject(properties.Select(property => RewriteProperty(property, rewrite))),
        JsonArray items => new JsonArray([.. items.Select(item => RewriteStrings(item, rewrite))]),
        JsonValue text when text.GetValueKind() == JsonValueKind.String => rewrite(text.GetValue<string>()),
        _ => json?.DeepClone(),
    };

    private static KeyValuePair<string, JsonNode?> RewriteProperty(
        KeyValuePair<string, JsonNode?> property, Func<string, string> rewrite)
    {
        var isReadByScript = property.Key is "kind" or "look" or "change";
        var value = isReadByScript ? property.Value?.DeepClone() : RewriteStrings(property.Value, rewrite);
        return KeyValuePair.Create(property.Key, value);
    }

    private sealed class RoundingConverter : JsonConverter<double>
    {
        public override double Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.GetDouble();

        public override void Write(Utf8JsonWriter writer, double value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(Round(value));
    }
}
