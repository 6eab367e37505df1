namespace Interview.Web.Shared.Drafts;

/// <summary>Where a draft is saved. The browser keeps it until then.</summary>
public enum DraftStorage
{
    /// <summary>The server, at the draft's address.</summary>
    Server,

    /// <summary>
    /// An interactive editor, which receives a change event and acknowledges it with the next version number.
    /// </summary>
    Circuit,

    /// <summary>The browser's tab alone, for text that we promise not to store.</summary>
    Tab,
}
