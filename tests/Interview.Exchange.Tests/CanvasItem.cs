using System.Net;

namespace Interview.Exchange.Tests;

/// <summary>Builds QTI 1.2 fragments as Canvas writes them.</summary>
internal static class CanvasItem
{
    public static string Quiz(string items) => $"""
        <questestinterop xmlns="http://www.imsglobal.org/xsd/ims_qtiasiv1p2">
        <assessment ident="quiz"><section ident="root_section">{items}</section></assessment></questestinterop>
        """;

    public static string Of(string type, string html, string responses = "", string rules = "", string more = "") =>
        $"""
        <item ident="{type}" title="Question"><itemmetadata><qtimetadata>{Field("question_type", type)}</qtimetadata>
        </itemmetadata><presentation><material><mattext texttype="text/html">{WebUtility.HtmlEncode(html)}</mattext>
        </material>{responses}</presentation><resprocessing>{rules}</resprocessing>{more}</item>
        """;

    public static string Field(string label, string entry) =>
        $"<qtimetadatafield><fieldlabel>{label}</fieldlabel><fieldentry>{entry}</fieldentry></qtimetadatafield>";

    /// <summary>Builds options whose IDs match their text.</summary>
    public static string Options(string name, string cardinality, string row, params string[] words) =>
        $"<response_lid ident='{name}' rcardinality='{cardinality}'>{(row.Length > 0 ? Text(row) : "")}<render_choice>"
        + string.Concat(words.Select(word => $"<response_label ident='{word}'>{Text(word)}</response_label>"))
        + "</render_choice></response_lid>";

    public static string Entry(string type) =>
        $"<response_str ident='r'><render_fib fibtype='{type}'><response_label ident='a'/></render_fib></response_str>";

    public static string Is(string response, params string[] answers) =>
        string.Concat(answers.Select(answer => $"<varequal respident='{response}'>{answer}</varequal>"));

    public static string Rule(string condition, int score = 100) =>
        $"<respcondition><conditionvar>{condition}</conditionvar><setvar action='Add'>{score}</setvar></respcondition>";

    public static string Feedback(string name, string words) =>
        $"<itemfeedback ident='{name}'><flow_mat>{Text(words)}</flow_mat></itemfeedback>";

    private static string Text(string words) => $"<material><mattext>{words}</mattext></material>";
}
