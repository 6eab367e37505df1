namespace Interview.Questions.Rendering;

/// <summary>The kind of URL in a content link.</summary>
internal enum AddressKind
{
    /// <summary>A URL that isn't allowed.</summary>
    Refused,

    /// <summary>Another site, by http or https.</summary>
    External,

    /// <summary>An email address.</summary>
    Mail,

    /// <summary>A path of this site, from its root.</summary>
    Site,

    /// <summary>A path or fragment relative to the current page.</summary>
    Relative,
}
