using Microsoft.AspNetCore.Components;

namespace Interview.Web.Shared.Drafts;

/// <summary>Registers the <c>ondraftsaved</c> event, raised on a form when the server has saved its draft.</summary>
[EventHandler("ondraftsaved", typeof(EventArgs))]
public static class EventHandlers;
