using System.Text.RegularExpressions;

namespace Interview.Mocks.Prompts;

/// <summary>Finds common ways to praise an answer or to claim a test result in a model's text.</summary>
/// <remarks>It errs toward rejecting, which only costs the model one line.</remarks>
internal static partial class ClaimDetector
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture;

    [GeneratedRegex(
        """
        \b(good|great|nice(ly)?|excellent|perfect(ly)?|brilliant|awesome|fantastic|wonderful|amazing|impress\w+
          |solid|smart|clever|elegant|sensible|reasonable|thorough|thoughtful|insightful|nailed|spot\ on
          |makes?\ sense|well\ (done|said|put|reasoned)|right\ track|I\ (really\ )?(like|love|agree))\b
        |(^|[.!,]\s)(yes|right|correct|exactly|precisely|absolutely|agreed|true|fair\ enough)\s*[.!,:;—–]
        |(['’]s|['’]re|\bis|\bare|\blooks|\bsounds)\ (\w+ly\ )?(right|correct|fine|sound)\b
        |\b(strong|right|correct|fair|valid)\ (answer|design|approach|idea|choice|call|point|start)\b
        |\byou\ (correctly|rightly|got\ it)\b
        """,
        Options,
        1000)]
    private static partial Regex Praise { get; }

    [GeneratedRegex(
        """
        \b(I|we|the\ app)(['’]ve|\ ha(ve|s))?(\ just|\ already)?\ (ran|tested|simulated|verified|checked|tried)\b
        |(['’]ve|\bhave|\bhas|\bwas|\bwere|\bbeen)\ (run|tested|simulated|verified|proven)\b
        |\b(simulat(ion|or)|(my|our|the)\ (run|tests?)\ (show|pass|fail|confirm|prove)\w*)\b
        |\b(it|that|this|fix|design|approach)\ (holds|held|works|worked|passe[sd]|(will|would|should)\ (work|hold))\b
        """,
        Options,
        1000)]
    private static partial Regex RunClaim { get; }

    public static bool HasPraise(string text) => Praise.IsMatch(text);

    public static bool HasRunClaim(string text) => RunClaim.IsMatch(text);
}
