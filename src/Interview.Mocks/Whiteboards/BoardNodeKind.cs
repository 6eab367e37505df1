namespace Interview.Mocks.Whiteboards;

/// <summary>The kind of component that a whiteboard box represents.</summary>
internal enum BoardNodeKind
{
    Client,
    Balancer,
    Service,
    Cache,
    Database,
    Replica,
    Queue,
    Files,
    Cdn,
    Index,
    ThirdParty,

    /// <summary>Neither the label nor the shape identifies a kind, so questions don't assume one.</summary>
    Unknown,
}
