using System.Text.RegularExpressions;

namespace Interview.Exchange.Qti;

/// <summary>The layout of Canvas packages (canvas-lms, <c>lib/cc/qti/qti_generator.rb</c>).</summary>
internal static partial class CanvasFiles
{
    /// <summary>The folder with the files of a course.</summary>
    public const string Uploads = "web_resources";

    /// <summary>The ending of a question bank, and of a whole quiz in the export of a course.</summary>
    public const string Ending = ".xml.qti";

    /// <summary>The file with the dates and settings of a quiz.</summary>
    public const string Settings = "assessment_meta.xml";

    /// <summary>Returns the path of a full bank or quiz. The copy that a course lists omits most types.</summary>
    public static string Whole(string identifier) => $"non_cc_assessments/{identifier}{Ending}";

    /// <summary>Removes the file base placeholder from a URL.</summary>
    public static string WithoutBase(string address) => FileBaseRegex().Replace(address, "");

    [GeneratedRegex(
        @"^(\$|%24)IMS[-_]CC[-_]FILE_?BASE(\$|%24)/?", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex FileBaseRegex();
}
