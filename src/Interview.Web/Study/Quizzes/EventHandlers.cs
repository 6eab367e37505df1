using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Quizzes;

/// <summary>Registers <c>onanswersubmit</c>, the submit event as question-screen.js extends it.</summary>
[EventHandler("onanswersubmit", typeof(AnswerSubmitEventArgs))]
public static class EventHandlers;
