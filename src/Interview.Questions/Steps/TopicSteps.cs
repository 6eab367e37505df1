using System.Collections.Immutable;
using Interview.Questions.Situations;

namespace Interview.Questions.Steps;

/// <summary>What a topic's first three steps ask, from <c>steps/&lt;subject&gt;/&lt;topic&gt;.yaml</c>.</summary>
/// <param name="Line">The sentence that Read ends with, without quotation marks.</param>
/// <param name="Cue">The question that the line answers.</param>
/// <param name="Questions">The IDs of the questions that Read and Break it prepare for, in the order of asking.</param>
/// <param name="Break">Null for a topic without a scenario.</param>
public sealed record TopicSteps(string Line, string Cue, ImmutableArray<string> Questions, BreakChallenge? Break);

/// <summary>A system that works, and the controls with which a learner breaks it.</summary>
/// <param name="Prompt">Its words, scenario, and controls. It has no requirements: the scenario judges the run.</param>
/// <param name="Start">The index of each control's option in the system that works.</param>
/// <param name="CountsOutage">Whether a system that's safe, but stops working, counts as broken.</param>
/// <param name="Line">Its line in the file.</param>
public sealed record BreakChallenge(DecisionPrompt Prompt, ImmutableArray<int> Start, bool CountsOutage, int Line);
