namespace Interview.Exchange.Spreadsheets;

/// <summary>How an answer names the correct options. If several styles fit equally well, the first one wins.</summary>
public enum KeyStyle
{
    Letter,
    Text,
    OneBased,
    ZeroBased,
}
