namespace Interview.Data.Partners;

/// <summary>The languages in which someone can interview. The numbers are stored.</summary>
[Flags]
public enum Languages
{
    /// <summary>No language.</summary>
    None = 0,

    English = 1 << 0,

    Spanish = 1 << 1,

    Portuguese = 1 << 2,

    French = 1 << 3,

    German = 1 << 4,

    Polish = 1 << 5,

    Ukrainian = 1 << 6,

    Russian = 1 << 7,

    Hindi = 1 << 8,

    Mandarin = 1 << 9,

    Japanese = 1 << 10,

    Korean = 1 << 11,
}
