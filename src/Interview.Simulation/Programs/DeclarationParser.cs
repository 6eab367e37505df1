namespace Interview.Simulation.Programs;

/// <summary>Reads the declaration of a variable or a label.</summary>
internal static class DeclarationParser
{
    public static Storage? TryReadStorage(LineReader line)
    {
        if (line.TryTake("shared"))
        {
            return Storage.Row;
        }

        if (line.TryTake("marker"))
        {
            return Storage.Marker;
        }

        if (line.TryTake("key"))
        {
            return Storage.Key;
        }

        if (line.TryTake("queue"))
        {
            return Storage.Queue;
        }

        return null;
    }

    public static SharedVariable ParseVariable(LineReader line, Storage storage)
    {
        var name = storage == Storage.Key
            ? RedisParser.ReadKey(line)
            : line.ReadName("the name of a shared variable");
        if (storage != Storage.Row)
        {
            var hasValue = storage != Storage.Marker && line.TryTake("=");
            var initial = hasValue ? line.ReadLiteral().Number : 0;
            var sharesTable = storage == Storage.Marker && line.TryTake("in");
            return new SharedVariable(name, initial)
            {
                Storage = storage,
                Table = sharesTable ? line.ReadName("the name of a table") : name,
                Column = null,
                IsMissing = storage == Storage.Key && !hasValue,
            };
        }

        line.Expect("=", "and its initial value");
        var variable = new SharedVariable(name, line.ReadLiteral().StoredValue);
        if (!line.TryTake("in"))
        {
            return variable;
        }

        var table = line.ReadName("the name of a table");
        string? column = null;
        if (line.TryTake("."))
        {
            column = line.ReadName("the name of a column");
        }

        return variable with { Table = table, Column = column };
    }

    /// <summary>Adds the line's label, or returns null if the line doesn't declare one.</summary>
    public static ProgramLabels? TryParseLabel(LineReader line, ProgramLabels labels)
    {
        if (line.TryTake("failure"))
        {
            return labels with { Failures = labels.Failures.Add(ParseMessage(line)) };
        }

        if (line.TryTake("warning"))
        {
            return labels with { Warnings = labels.Warnings.Add(ParseMessage(line)) };
        }

        if (line.TryTake("success"))
        {
            return labels with { Success = line.ReadText() };
        }

        if (line.TryTake("noun"))
        {
            return labels with { Noun = line.ReadName("a word") };
        }

        if (line.TryTake("example"))
        {
            return labels with { Example = line.ReadName("an order, such as ABAB") };
        }

        return null;
    }

    private static ProgramMessage ParseMessage(LineReader line)
    {
        var text = line.ReadText();
        if (line.TryTake("when"))
        {
            return new(text, line.ReadCondition());
        }

        return new(text, null);
    }
}
