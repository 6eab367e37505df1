namespace Interview.Data.Partners;

/// <summary>The languages in which someone can interview. The numbers are stored.</summary>
[Flags]
public enum Languages
{
    /// <summary>No language.</summary>
    None = 0,

    /// <summary>English.</summary>
    English = 1 << 0,

    /// <summary>Spanish.</summary>
    Spanish = 1 << 1,

    /// <summary>Portuguese.</summary>
    Portuguese = 1 << 2,

    /// <summary>French.</summary>
    French = 1 << 3,

    /// <summary>German.</summary>
    German = 1 << 4,

    /// <summary>Polish.</summary>
    Polish = 1 << 5,

    /// <summary>Ukrainian.</summary>
    Ukrainian = 1 << 6,

    /// <summary>Russian.</summary>
    Russian = 1 << 7,

    /// <summary>Hindi.</summary>
    Hindi = 1 << 8,

    /// <summary>Mandarin.</summary>
    Mandarin = 1 << 9,

    /// <summary>Japanese.</summary>
    Japanese = 1 << 10,

    /// <summary>Korean.</summary>
    Korean = 1 << 11,
}
