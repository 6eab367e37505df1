using System.CommandLine;
using System.CommandLine.Completions;

namespace Interview.Cli.Tests.Promises;

public sealed class PromisedCommandTests
{
    [Fact]
    public void Every_command_line_of_a_release_is_still_understood()
    {
        var program = CommandLine.Create();

        // Some flags can't be combined with a command's argument.
        var offered = program.Subcommands.SelectMany(Lines).Concat(Lines(program)).Where(IsUnderstood);

        Promised.StillWorks("commands.txt", offered, IsUnderstood);

        bool IsUnderstood(string line) => program.Parse(line).Errors.Count == 0;
    }

    /// <summary>Returns a command's shortest invocation, plus one for each of its flags.</summary>
    private static IEnumerable<string> Lines(Command command)
    {
        var name = command is RootCommand ? "" : command.Name;
        var needed = command.Options.Where(option => option.Required).ToArray();
        var arguments = command.Arguments.Select(argument => argument.Name).ToArray();
        if (name.Length > 0)
        {
            yield return Line(needed.Select(option => Typed(option.Name, option).First()));
        }

        foreach (var option in command.Options)
        {
            var others = needed.Where(other => other != option).Select(other => Typed(other.Name, other).First());
            foreach (var typed in option.Aliases.Prepend(option.Name).SelectMany(alias => Typed(alias, option)))
            {
                yield return Line(others.Append(typed));
            }
        }

        string Line(IEnumerable<string> options) =>
            string.Join(' ', arguments.Prepend(name).Concat(options).Where(word => word.Length > 0));
    }

    /// <summary>Returns a flag with each of its allowed values, or with a placeholder.</summary>
    private static IEnumerable<string> Typed(string alias, Option option)
    {
        if (option.Arity.MaximumNumberOfValues == 0 || option.ValueType == typeof(bool))
        {
            return [alias];
        }

        var known = option.GetCompletions(CompletionContext.Empty).Select(value => value.Label).ToArray();
        var any = option.ValueType == typeof(string) ? option.HelpName ?? "TEXT" : "1";
        return known.DefaultIfEmpty(any).Select(value => $"{alias} {value}");
    }
}
