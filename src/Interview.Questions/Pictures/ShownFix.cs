using Interview.Questions.Reading;

namespace Interview.Questions.Pictures;

/// <summary>Reads <c>shows: fix</c>, which says that an illustration has the correct fix in it.</summary>
internal static class ShownFix
{
    public const string Key = "shows";

    private const string Fix = "fix";

    public static bool Read(Fields picture, FaultList faults)
    {
        var value = picture.OptionalText(Key);
        if (value is not (null or Fix))
        {
            faults.Add(picture.LineOf(Key), $"The value of {Key} is unknown.", $"Write {Fix}, or remove the key.");
        }

        return value == Fix;
    }
}
