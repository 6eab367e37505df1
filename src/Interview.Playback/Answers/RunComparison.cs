using Interview.Playback.Widgets;

namespace Interview.Playback.Answers;

/// <summary>What happens, beside the settings with which a wrong prediction would be true.</summary>
/// <param name="PageUrl">The scenario's page, with the question's settings.</param>
public sealed record RunComparison(string Headline, WidgetModel Actual, WidgetModel WhatIf, string PageUrl);
